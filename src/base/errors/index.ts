export { type ErrorCode, GossipError, inputError, type Place, placeText } from './errors.ts';
export { nearest } from './nearest.ts';
export { excerpt, flagOf, quoted, shellWord, visible, visibleLine, wordsOf } from './quote.ts';
