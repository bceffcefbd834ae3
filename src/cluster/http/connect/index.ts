export { fetchHandler } from './fetch.ts';
export { healthService } from './health-service.ts';
export { nodeHandler } from './node-handler.ts';
export { reflectionService } from './reflection-service.ts';
export { slowReader } from './slow-reader.ts';
