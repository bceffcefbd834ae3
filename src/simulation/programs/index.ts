/**
 * Runs users' programs as the nodes of a timed simulation.
 *
 * - program.ts is the interface to a running program; wasm-program.ts implements it for WASI modules.
 * - messages.ts defines the lines that a program reads and writes.
 * - program-protocol.ts and program-node.ts make a `TimedProtocol` of a program, so the engine has no special case.
 */
import type { TimedProtocol } from '../../model/protocols/timed-protocol.ts';
import { createProgramProtocol, readDeclaration } from './program-protocol.ts';
import { compileProgram } from './wasm-program.ts';

/**
 * Returns the protocol of a WASI preview 1 module. This runs the module until it has answered `init`.
 *
 * @throws Error if the module is invalid, or fails before it answers
 */
export function loadWasmProtocol(bytes: Uint8Array): TimedProtocol {
  const launch = compileProgram(bytes);
  return createProgramProtocol(launch, readDeclaration(launch));
}
