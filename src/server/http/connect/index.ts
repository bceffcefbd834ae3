export { nodeHandler } from './node-handler.ts';
export { slowReader } from './slow-reader.ts';
export { standardServices } from './standard-services.ts';
