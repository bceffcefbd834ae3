export {
  AGGREGATE_CODES,
  FATE_CODES,
  MEMORY_CODES,
  SCHEDULE_CODES,
  wordOf,
} from './enums.ts';
export { exchangeOf, explanationOf, nameOf, neighborsOf } from './node-messages.ts';
