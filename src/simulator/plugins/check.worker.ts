import { answerCheck } from '../../base/plugins/index.ts';
import { STRATEGY } from '../../strategies/algorithms.ts';
import { checkStrategy } from '../../strategies/conformance/conformance.ts';
import { warnOfIgnoredFields } from '../../strategies/shape.ts';
import { isTimedProtocol } from '../model/protocols/timed-protocol.ts';
import { checkProtocol } from './exchange-check.ts';
import { PROTOCOL_FILE, type StrategyReport } from './index.ts';
import { checkTimedProtocol } from './timed-check.ts';

// These calls are not awaited, because a top-level await in the plugin file under test may never settle.
answerCheck(STRATEGY, (strategy): StrategyReport[] => [
  { findings: checkStrategy(strategy), warnings: warnOfIgnoredFields(strategy) },
]);
answerCheck(
  PROTOCOL_FILE,
  async (protocol, file, onProgress): Promise<readonly unknown[]> =>
    isTimedProtocol(protocol)
      ? checkTimedProtocol(protocol, file, onProgress)
      : checkProtocol(protocol),
);
