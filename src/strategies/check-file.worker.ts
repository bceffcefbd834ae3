import { answerCheck } from '../program/index.ts';
import { checkStrategy } from './conformance.ts';
import { loadStrategyFile } from './file.ts';

// Not awaited, because a top-level await in the file may never settle.
answerCheck(loadStrategyFile, ({ strategy }) => checkStrategy(strategy));
