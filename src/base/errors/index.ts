export { type ErrorCode, GossipError, inputError, type Place, placeText } from './errors.ts';
export { nearest } from './nearest.ts';
export { excerpt, shellWord, visible, visibleLine } from './quote.ts';
