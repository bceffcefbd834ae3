import { loadCodeFile } from '../../../base/plugins/index.ts';
import type { Protocol } from '../../../model/protocols/protocol.ts';
import { protocolShape } from '../../../model/protocols/shape.ts';

/** A protocol with the SHA-256 of its file, in hex. The hash does not cover other files that it imports. */
export interface ProtocolFile {
  readonly protocol: Protocol;
  readonly sha256: string;
}

/**
 * Loads the protocol in a file (.ts, .js or .mjs) and runs its code. `wanted` and the errors are those of loadCodeFile.
 */
export async function loadProtocolFile(
  file: string,
  wanted?: string | null,
): Promise<ProtocolFile> {
  const options = { kind: 'protocol', shape: protocolShape, wanted };
  const { exported, sha256 } = await loadCodeFile<Protocol>(file, options);
  return { protocol: exported, sha256 };
}
