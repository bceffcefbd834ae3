export {
  type ErrorCode,
  GossipError,
  inputError,
  MOST_ERRORS,
  type Place,
  placeText,
  throwAll,
} from './errors.ts';
export { nearest } from './nearest.ts';
export { excerpt, flagOf, quoted, shellWord, visible, visibleLine, wordsOf } from './quote.ts';
