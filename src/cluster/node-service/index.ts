export { readNodeEnvironment } from './environment.ts';
export { type ServedNode, serveNode } from './serve-node.ts';
