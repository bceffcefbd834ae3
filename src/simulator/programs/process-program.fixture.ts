import { spawnSync } from 'node:child_process';
import { existsSync, readFileSync, writeFileSync } from 'node:fs';
import { join } from 'node:path';
import { setTimeout as sleep } from 'node:timers/promises';

/** For tests: writes an executable shell script, and returns its path. It first adds its process id to `PATH.pids`. */
export function writeScript(folder: string, name: string, commands: string): string {
  const file = join(folder, name);
  writeFileSync(file, `#!/bin/sh\necho $$ >>"$0.pids"\n${commands}\n`, { mode: 0o755 });
  return file;
}

/**
 * For tests: the commands of a program that floods items. Neither the program nor its child exits when stdin ends. The
 * child's process id is in `PATH.children`.
 */
export const FLOOD_SCRIPT = String.raw`
sleep 600 </dev/null >/dev/null 2>&1 &
echo $! >>"$0.children"
send() { echo "{\"src\":\"$id\",\"dest\":\"$1\",\"body\":{$2}}"; }
while read -r line; do
  case $line in
    *'"init"'*)
      id=@{line#*'"node_id":"'}; id=@{id%%'"'*}
      send c0 '"type":"init_ok"' ;;
    *'"topology"'*)
      peers=@{line#*\"$id\":[}; peers=$(echo "@{peers%%]*}" | tr '",' '  ') ;;
    *'"read"'*) send c0 "\"type\":\"read_ok\",\"messages\":[@{items#,}]" ;;
    *)
      item=@{line#*'"message":'}; item=@{item%%[!0-9]*}
      case $items, in *,$item,*) continue ;; esac
      items=$items,$item
      for peer in $peers; do send $peer "\"type\":\"flood\",\"message\":$item"; done ;;
  esac
done
wait`.replaceAll('@{', '${');

/** For tests: returns the ids of all processes that a script from `writeScript` has recorded. */
export function readPids(script: string): string[] {
  return [`${script}.pids`, `${script}.children`]
    .filter((file) => existsSync(file))
    .flatMap((file) => readFileSync(file, 'utf8').match(/\d+/g) ?? []);
}

/** For tests: waits up to 20 s for the recorded processes to end, and returns the ids of those that still run. */
export async function findSurvivors(script: string): Promise<string[]> {
  for (let attempt = 1; ; attempt++) {
    const ps = spawnSync('ps', ['-o', 'pid=,stat=', '-p', readPids(script).join()]);
    // A zombie has ended, but a container may have no process that collects it.
    const running = `${ps.stdout}`.match(/\d+(?= +[^Z ])/g) ?? [];
    if (running.length === 0 || attempt === 200) return running;
    await sleep(100);
  }
}

/** For tests: returns a Simulation resource with three nodes and this protocol. */
export function protocolYaml(protocol: string): string {
  const spec = { algorithm: 'default', nodes: 3, protocol };
  return JSON.stringify({
    apiVersion: 'gossip.io/v1',
    kind: 'Simulation',
    metadata: { name: 's' },
    spec,
  });
}
