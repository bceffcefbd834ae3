export {
  AGGREGATE_CODES,
  FATE_CODES,
  findEnumName,
  MEMORY_CODES,
  SCHEDULE_CODES,
} from './enums.ts';
export {
  nameOf,
  toExchangeMessage,
  toExplainResponse,
  toNeighborMessages,
} from './node-messages.ts';
