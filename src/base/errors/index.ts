export { formatCount } from './count.ts';
export { withErrorPlace } from './error-place.ts';
export {
  checkEntry,
  collectErrors,
  copyError,
  type ErrorCode,
  errorText,
  fieldError,
  GossipError,
  inputError,
  joinErrors,
  MAX_ERRORS,
  type Place,
  placeText,
  spellError,
  withPlace,
} from './errors.ts';
export {
  distinctMessages,
  isMessage,
  joinMessages,
  type Message,
  messageKey,
  msg,
  partsOf,
  render,
  type Settings,
  type Spelling,
  setting,
  withEntry,
  withoutRepeats,
} from './message.ts';
export { nearest } from './nearest.ts';
export {
  excerpt,
  quoted,
  redactUrl,
  shellPath,
  shellWord,
  splitCamelCase,
  usesWindowsShell,
  visible,
  visibleLine,
} from './quote.ts';
export { spellOption, spellResource, spellYaml } from './spelling.ts';
