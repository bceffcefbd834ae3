/**
 * Runs users' programs as the nodes of a timed simulation.
 *
 * - program.ts is the interface to a running program; wasm-program.ts implements it for WASI modules, and
 *   process-program.ts for other executables.
 * - messages.ts defines the lines that a program reads and writes.
 * - program-protocol.ts, program-node.ts and route.ts make a `TimedProtocol` of a program.
 * - program-cost.ts measures what a node costs, for `gossip plan` and for the choice of threads.
 */
import type { TimedProtocol } from '../model/protocols/timed-protocol.ts';
import { openExecutable } from './process-program.ts';
import { createCostEstimator } from './program-cost.ts';
import { awaitDeclaration, createProgramProtocol, readDeclaration } from './program-protocol.ts';
import { compileProgram } from './wasm-program.ts';

/**
 * Returns the protocol of a WASI preview 1 module. This runs the module until it has answered `init`.
 *
 * @throws Error if the module is invalid, or fails before it answers
 */
export function loadWasmProtocol(bytes: Uint8Array): TimedProtocol {
  const begin = performance.now();
  const launch = compileProgram(bytes);
  const declaration = readDeclaration(launch);
  const estimateCost = createCostEstimator(launch, declaration, performance.now() - begin);
  return { ...createProgramProtocol(launch, declaration), estimateCost };
}

/** The default warm-up of an executable, in milliseconds. All processes must start before the first item. */
const PROCESS_WARM_UP_MS = 5000;

/**
 * Returns the protocol of an executable, which works only in live runs. This runs the executable until it has answered
 * `init`.
 *
 * @param file an absolute path
 * @throws Error if the executable fails before it answers
 */
export async function loadExecutableProtocol(file: string): Promise<TimedProtocol> {
  const launch = openExecutable(file);
  const declaration = await awaitDeclaration(launch);
  const protocol = createProgramProtocol(launch, declaration);
  return declaration?.warmUp === undefined ? { ...protocol, warmUp: PROCESS_WARM_UP_MS } : protocol;
}
