export {
  type Caller,
  type CallerSettings,
  createCaller,
  resolveAll,
  type Unary,
} from './caller.ts';
export { createHostClient, type HostClient, type Identity } from './host-client.ts';
