import { mkdtemp, rm, writeFile } from 'node:fs/promises';
import { tmpdir } from 'node:os';
import { join } from 'node:path';
import { setTimeout as sleep } from 'node:timers/promises';
import { GossipError } from '../../../base/errors/index.ts';
import { microseconds } from '../../../base/schema/units.ts';
import { formatCount, shellWord, usesWindowsShell } from '../../../base/text/index.ts';
import { listAccessCommands } from '../../../cluster/node-runner/access.ts';
import type { LocalNodes } from '../../../cluster/node-runner/local-nodes.ts';
import { notice } from '../terminal/print.ts';
import type { NodesUi } from './nodes-ui.ts';

/** How to keep the nodes. */
interface KeepSettings {
  readonly duration: string;
  /** The web UI of this command, if it has one. */
  readonly ui: NodesUi | null;
  /** The arguments with which `gossip serve` finds the results and the code of this command. */
  readonly serveArguments: readonly string[];
}

/** Says how to reach the nodes, and reports those that end during a duration. Returns the exit code. */
export async function keepNodes(
  provider: LocalNodes,
  { duration, ui, serveArguments }: KeepSettings,
  signal: AbortSignal,
): Promise<number> {
  const { nodes, token, origin } = provider.current();
  const folder = await mkdtemp(join(tmpdir(), 'gossip-')).catch((cause) => {
    throw new GossipError(
      'failed',
      `--keep cannot store the token: ${cause.message}; set TMPDIR to a folder that you may write to`,
      { cause },
    );
  });
  // Closing the terminal should also remove the token.
  const hangUp = (): boolean => process.emit('SIGTERM', 'SIGTERM');
  process.on('SIGHUP', hangUp);
  let isKeeping = true;
  try {
    const save = async (name: string, text: string): Promise<string> => {
      await writeFile(join(folder, name), text, { mode: 0o600 });
      return `cat ${shellWord(join(folder, name))}`;
    };
    const addresses = nodes.map(({ address }) => address);
    const commands = listAccessCommands(
      addresses[0],
      await save('addresses', addresses.join()),
      await save('token', token),
      { isPowerShell: usesWindowsShell(), serveArguments },
    );
    notice(
      `the ${formatCount(nodes.length, 'node service')} of ${origin.plan.name} on ${origin.graph.source.name} stay up for ${duration}, or until you press Ctrl-C. To call them from another terminal, run:`,
    );
    for (const command of commands) console.error(`  ${command}`);
    if (ui !== null) {
      ui.allowSteps(provider);
      notice(`step the nodes at ${ui.url}`);
    }
    provider.onExit((text) => {
      // Ctrl-C also reaches the nodes.
      if (isKeeping && !signal.aborted) notice(text);
    });
    await sleep(microseconds(duration) / 1000, undefined, { signal });
    return 0;
  } finally {
    isKeeping = false;
    process.off('SIGHUP', hangUp);
    await rm(folder, { recursive: true, force: true });
  }
}
