import { answerCheck } from '../../../base/plugins/index.ts';
import { checkStrategy } from '../../../model/strategies/conformance.ts';
import { loadStrategyFile } from './file.ts';

// Not awaited, because a top-level await in the file may never settle.
answerCheck(loadStrategyFile, ({ strategy }) => checkStrategy(strategy));
