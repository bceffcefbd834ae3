import { checkCodeFile } from '../../../base/plugins/index.ts';
import type { Finding } from '../../../model/protocols/conformance.ts';

/**
 * Checks the protocol in a file as checkProtocol does.
 *
 * @param limit maximum duration of the check, in seconds
 * @throws the errors of checkCodeFile
 */
export function checkProtocolFile(file: string, limit?: number): Promise<readonly Finding[]> {
  const module = 'src/simulation/plugins/protocols/check-file.worker';
  return checkCodeFile(file, { kind: 'protocol', functions: 'say or hear', module, limit });
}
