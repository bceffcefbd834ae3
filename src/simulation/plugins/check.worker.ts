import { answerCheck } from '../../base/plugins/index.ts';
import { checkProtocol } from '../../model/protocols/conformance.ts';
import type { Protocol } from '../../model/protocols/index.ts';
import { PROTOCOL } from '../../model/protocols/protocols.ts';
import { STRATEGY } from '../../model/strategies/algorithms.ts';
import { checkStrategy } from '../../model/strategies/conformance.ts';

// Not awaited, because a top-level await in the file may never settle.
answerCheck(STRATEGY, checkStrategy);
answerCheck(PROTOCOL, (protocol) => checkProtocol(protocol as Protocol));
