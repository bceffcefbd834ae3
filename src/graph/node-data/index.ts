export { withCommunityAttribute } from './attributes.ts';
export { readCommunities, readNodeData } from './node-data.ts';
