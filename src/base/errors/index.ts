export {
  collectErrors,
  type ErrorCode,
  GossipError,
  inputError,
  joinErrors,
  MOST_ERRORS,
  type Place,
  placeText,
} from './errors.ts';
export { nearest } from './nearest.ts';
export {
  excerpt,
  flagOf,
  quoted,
  shellPath,
  shellWord,
  visible,
  visibleLine,
  wordsOf,
} from './quote.ts';
