import { answerCheck } from '../../../base/plugins/index.ts';
import { checkProtocol } from '../../../model/protocols/conformance.ts';
import { loadProtocolFile } from './file.ts';

// Not awaited, because a top-level await in the file may never settle.
answerCheck(loadProtocolFile, ({ protocol }) => checkProtocol(protocol));
