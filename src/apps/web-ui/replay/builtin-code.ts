import { createProtocols } from '../../../simulator/model/protocols/protocols.ts';
import type { NodeCode } from '../../../simulator/model/setup.ts';
import { BUILTIN_STRATEGIES } from '../../../strategies/builtin-strategies.gen.ts';

/** The code with which a browser replays runs: the built-in protocols and strategies. */
export const BUILTIN_CODE: NodeCode = {
  loadProtocol: async ({ name }) => (await createProtocols().load(name)).protocol,
  loadStrategy: async ({ name }) => BUILTIN_STRATEGIES[name],
};
