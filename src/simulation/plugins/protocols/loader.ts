import { findCodeFiles } from '../../../base/plugins/index.ts';
import { isProtocolName } from '../../../model/protocols/name.ts';
import { createProtocols, type Protocols } from '../../../model/protocols/protocols.ts';
import { loadProtocolFile } from './file.ts';

/**
 * Finds the available protocols. A file's code runs only when the protocol is loaded.
 *
 * @param directories folders with custom protocol files (.ts, .js, .mjs); subfolders are not searched
 * @throws GossipError if a folder cannot be read, or a file has the name of a built-in protocol
 */
export function openProtocols(directories: readonly string[] = []): Protocols {
  const taken = createProtocols().names();
  const files = findCodeFiles(directories, { kind: 'protocol', taken, isName: isProtocolName });
  return createProtocols(
    new Map(
      [...files].map(([name, file]) => [
        name,
        { file, load: (wanted?: string | null) => loadProtocolFile(file, wanted) },
      ]),
    ),
  );
}
