export { answerCheck, CHECK_TIMEOUT_SECONDS, checkPluginFile } from './check.ts';
export { describeThrown, findPluginFiles, loadPluginFile, openRegistry } from './files.ts';
export type { PluginKind } from './registry.ts';
export { isModuleFile } from './registry.ts';
export { readShareableSources } from './sources.ts';
