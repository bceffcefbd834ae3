export {
  type Caller,
  type CallerSettings,
  createCaller,
  MAX_MESSAGE_BYTES,
  resolveAll,
  type Unary,
} from './caller.ts';
export { createHostClient, type HostClient, type Identity } from './host-client.ts';
