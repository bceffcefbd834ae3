export { answerCheck } from './answer-check.ts';
export { CHECK_LIMIT, checkCodeFile } from './check-code.ts';
export { describeThrown, loadCodeFile } from './code-file.ts';
export { findCodeFiles } from './code-files.ts';
