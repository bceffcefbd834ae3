export { exp, gamma, log, pow } from './elementary.ts';
export {
  deriveKey,
  deriveStreamKey,
  integer,
  type Key,
  mix,
  Purpose,
  pairWord,
  seedWords,
  sequence,
  unit,
  word,
} from './random.ts';
