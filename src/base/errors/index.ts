export { type ErrorCode, GossipError, inputError, type Place, placeText } from './errors.ts';
export { nearest } from './nearest.ts';
export { excerpt, flagOf, shellWord, visible, visibleLine, wordsOf } from './quote.ts';
