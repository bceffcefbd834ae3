export { exp, gamma, log, pow } from './elementary.ts';
export {
  deriveKey,
  integer,
  type Key,
  keyOf,
  mix,
  Purpose,
  pairWord,
  seedWords,
  sequence,
  unit,
  word,
} from './random.ts';
