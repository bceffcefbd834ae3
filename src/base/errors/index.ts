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
  offer,
  partsOf,
  render,
  type Spelling,
  setting,
  withEntry,
  withoutRepeats,
} from './message.ts';
export { spellOption, spellResource, spellYaml } from './spelling.ts';
