import type { RunFlags } from '../flags/run-flags.ts';
import type { TlsFlags } from '../flags/tls-flags.ts';

export interface RunnerFlags extends RunFlags, TlsFlags {
  readonly assignment?: string;
  readonly hosts?: string[];
  readonly deployment?: 'node-services';
  readonly nodesPerHost?: number;
  readonly runsAtOnce?: number;
  readonly retries?: number;
  readonly stop?: boolean;
  readonly port?: number;
}
