export { formatCount } from './count.ts';
export { withErrorPlace } from './error-place.ts';
export {
  collectErrors,
  type ErrorCode,
  GossipError,
  inputError,
  joinErrors,
  MAX_ERRORS,
  type Place,
  placeText,
} from './errors.ts';
export { nearest } from './nearest.ts';
export {
  excerpt,
  quoted,
  shellPath,
  shellWord,
  splitCamelCase,
  toFlag,
  visible,
  visibleLine,
} from './quote.ts';
