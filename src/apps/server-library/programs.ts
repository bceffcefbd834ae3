/** The public API of `gossip/programs`. It runs on Node and Deno, but not in browsers. */
import { readFile } from 'node:fs/promises';
import { inputError } from '../../base/errors/index.ts';
import type { TimedProtocol } from '../../simulator/model/protocols/timed-protocol.ts';
import { loadWasmProtocol } from '../../simulator/programs/index.ts';

/**
 * Turns a WASI preview 1 module into a timed protocol, for the option `protocols` of `simulate` and `compare`. This runs
 * the module until it has answered `init`.
 *
 * @param source the module's path, file URL or bytes
 * @throws GossipError `input` if the file cannot be read, the module is invalid, or it fails before it answers
 */
export async function loadProgram(
  source: string | URL | Uint8Array | ArrayBuffer,
): Promise<TimedProtocol> {
  const isFile = typeof source === 'string' || source instanceof URL;
  if (!isFile && !(source instanceof Uint8Array || source instanceof ArrayBuffer))
    throw inputError('loadProgram needs the path, the file URL or the bytes of a .wasm file');
  try {
    return loadWasmProtocol(isFile ? await readFile(source) : new Uint8Array(source));
  } catch (cause) {
    const what = isFile ? source : 'the module';
    throw inputError(`${what} cannot be loaded: ${(cause as Error).message}`, { cause });
  }
}
