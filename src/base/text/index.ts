export { toBoolean } from './boolean.ts';
export { countBytes, formatCount } from './count.ts';
export { decodeText } from './decode.ts';
export { nearest } from './nearest.ts';
export { parseNumber, parseWholeNumber, suggestWithoutComma } from './number.ts';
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
export { shortenName } from './shorten.ts';
