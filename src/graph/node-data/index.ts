export { readCommunities, readNodeData } from './node-data.ts';
