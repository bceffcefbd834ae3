export { checkProtocolFile } from './check-file.ts';
export { loadProtocolFile } from './file.ts';
export { openProtocols } from './loader.ts';
