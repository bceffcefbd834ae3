export { offlineFolder, pageFolder, playgroundFolder } from './page-folder.ts';
export { serveSimulations } from './server.ts';
