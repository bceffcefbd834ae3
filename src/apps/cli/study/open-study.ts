import { dirname } from 'node:path';
import { resolveBaseline } from '../../../analysis/compare/index.ts';
import { GossipError, inputError, withPlace } from '../../../base/errors/index.ts';
import { isModuleFile } from '../../../base/plugins/index.ts';
import { locateField } from '../../../graph/formats/index.ts';
import type { Strategies } from '../../../simulator/model/strategies.ts';
import { pathFrom } from '../../../simulator/studies/graphs.ts';
import { type PlannedStudy, planStudy } from '../../../simulator/studies/plan-study.ts';
import { readStudy, type StudyFile } from '../../../simulator/studies/spec.ts';
import { checkAnswerable, checkQuestion } from '../compare/question.ts';
import type { CodeFlags } from '../flags/code-folders.ts';
import { openCustomCode, printSkippedCode } from '../flags/named-code.ts';
import { splitProgramPaths } from '../flags/program-paths.ts';
import { notice, printRead } from '../terminal/print.ts';
import { spellStudy } from './spelling.ts';

/**
 * Reads a study file, opens its custom code, and plans its simulations. Prints what it read, and any warnings.
 *
 * @throws GossipError `input` with the problems of the study
 */
export async function openStudy(
  file: string,
  flags: CodeFlags & { readonly seed?: number; readonly explain?: boolean },
): Promise<PlannedStudy> {
  const study = await readStudy(file);
  const { seed } = flags;
  const fields = seed === undefined ? study.fields : { ...study.fields, seed };
  const { read, strategies } = openStudyCode({ ...study, fields }, flags);
  printSkippedCode(flags);
  return planStudy(read, {
    strategies,
    spell: spellStudy,
    isExplained: flags.explain,
    notice,
    onRead: (line) => printRead([line]),
    checkQuestion,
    checkAnswerable,
    checkBaseline: resolveBaseline,
  });
}

/**
 * Opens the custom code of the flags, and the modules that a study names by paths relative to its file. Returns the
 * study with names in place of these paths. A study cannot name an executable, because only modules have a sandbox.
 *
 * @throws GossipError `input` if a folder or a path is invalid
 */
function openStudyCode(
  { file, fields, locate }: StudyFile,
  flags: CodeFlags,
): { read: StudyFile; strategies: Strategies } {
  const split = (value: string) =>
    splitProgramPaths(value, (path) => pathFrom(dirname(file), path));
  const programs: string[] = [];
  let strategies = openCustomCode(flags);

  function toName(value: unknown, field: (string | number)[]): unknown {
    // Leave a value with commas to the planner, which explains how to write a list.
    if (typeof value !== 'string' || value.includes(',')) return value;
    const { name, paths } = split(value);
    if (paths.length === 0) return value;
    const place = locateField(file, field, locate);
    const other = paths.find((path) => !isModuleFile(path));
    if (other !== undefined) {
      throw inputError(
        `${other} is not a .wasm module, and a study can name no other file: run an executable with gossip run --live --on processes, or pass the folder of a custom protocol to --protocols`,
        { place },
      );
    }
    programs.push(...paths);
    // Open the code after each path, so that an error has the place of that path. This only lists files.
    try {
      strategies = openCustomCode({ ...flags, programs });
    } catch (cause) {
      throw cause instanceof GossipError ? inputError(withPlace(cause), { place, cause }) : cause;
    }
    return name;
  }

  const { protocol, baseline } = fields;
  const named = { ...fields };
  if (Array.isArray(protocol))
    named.protocol = protocol.map((value, index) => toName(value, ['protocol', index]));
  else if (protocol !== undefined) named.protocol = toName(protocol, ['protocol']);
  if (typeof baseline === 'string' && split(baseline).paths.some(isModuleFile))
    named.baseline = split(baseline).name;
  return { read: { file, fields: named, locate }, strategies };
}
