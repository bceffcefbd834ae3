import { setTimeout as sleep } from 'node:timers/promises';
import { microseconds } from '../../../base/schema/units.ts';
import { formatCount, shellWord, usesWindowsShell } from '../../../base/text/index.ts';
import { listAccessCommands } from '../../../runner/access.ts';
import type { LocalNodes } from '../../../runner/local-nodes.ts';
import { notice } from '../terminal/print.ts';
import type { NodesUi } from './nodes-ui.ts';
import { withPrivateFiles } from './private-files.ts';

/** How to keep the nodes. */
interface KeepSettings {
  readonly duration: string;
  /** The web UI of this command, if it has one. */
  readonly ui: NodesUi | null;
  /** The arguments with which `gossip serve` finds the results and the code of this command. */
  readonly serveArguments: readonly string[];
}

/** Says how to reach the nodes, and reports those that end during a duration. Returns the exit code. */
export function keepNodes(
  provider: LocalNodes,
  { duration, ui, serveArguments }: KeepSettings,
  signal: AbortSignal,
): Promise<number> {
  const { nodes, token, origin } = provider.current();
  return withPrivateFiles('--keep', async (save) => {
    const addresses = nodes.map(({ address }) => address);
    const commands = listAccessCommands(
      addresses[0],
      `cat ${shellWord(await save('addresses', addresses.join()))}`,
      `cat ${shellWord(await save('token', token))}`,
      { isPowerShell: usesWindowsShell(), serveArguments },
    );
    notice(
      `the ${formatCount(nodes.length, 'node service')} of ${origin.plan.name} on ${origin.graph.source.name} stay up for ${duration}, or until you press Ctrl-C. To call them from another terminal, run:`,
    );
    for (const command of commands) console.error(`  ${command}`);
    if (ui !== null) {
      ui.show(provider);
      notice(`step the nodes at ${ui.url}`);
    }
    let isKeeping = true;
    provider.supervise((text) => {
      // Ctrl-C also reaches the nodes.
      if (isKeeping && !signal.aborted) notice(text);
    });
    await sleep(microseconds(duration) / 1000, undefined, { signal });
    isKeeping = false;
    return 0;
  });
}
