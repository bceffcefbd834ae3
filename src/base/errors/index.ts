export { type ErrorCode, GossipError, inputError } from './errors.ts';
export { nearest } from './nearest.ts';
export { type Place, placeText } from './place.ts';
export { shellWord } from './shell-word.ts';
export { visible, visibleLine } from './visible.ts';
