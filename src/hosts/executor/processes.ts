import { msg, setting } from '../../base/errors/index.ts';
import { createCpuActivityCheck } from '../../runner/processes/activity.ts';
import {
  type ChildKind,
  type ChildOptions,
  startChildren,
} from '../../runner/processes/children.ts';
import { createHostClient } from '../client/host-client.ts';
import type { RemoteProcess } from './remote-process.ts';

/** A set of host processes, each of which runs some of the graph's nodes. */
export interface Processes {
  readonly remotes: readonly RemoteProcess[];
  /** The process ids, in the same order as `remotes`. */
  readonly pids: readonly number[];
  /** Kills all processes. Resolves when all have exited. */
  kill(): Promise<void>;
}

export interface StartedProcesses extends Processes {
  readonly token: string;
}

interface StartOptions extends ChildOptions {
  /** Extra arguments for each process, such as directories with custom code. */
  readonly hostArguments?: readonly string[];
  /** Deadline for a call, in milliseconds. The default is long enough for a batch of rounds in a slow simulation. */
  readonly callDeadline?: number;
}

const CALL_DEADLINE = 120_000;

/** Starts host processes, which then wait to be configured. Throws the errors of `startChildren`. */
export async function startProcesses(
  count: number,
  { hostArguments = [], callDeadline = CALL_DEADLINE, ...options }: StartOptions = {},
): Promise<StartedProcesses> {
  const kind: ChildKind = {
    command: 'host',
    advice: msg`use fewer processes (${setting('processes')})`,
    args: ['--port', '0', '--peer-port', '0', ...hostArguments],
    environment: process.env,
  };
  const { children, token, kill } = await startChildren(count, kind, options);
  const remotes = children.map(({ port, peerAddress, pid, fate }) => ({
    client: createHostClient(`127.0.0.1:${port}`, { token }, callDeadline),
    peerAddress: peerAddress!,
    fate,
    isComputing: createCpuActivityCheck(pid),
  }));
  return {
    remotes,
    pids: children.map(({ pid }) => pid),
    token,
    kill() {
      for (const { client } of remotes) client.close();
      return kill();
    },
  };
}
