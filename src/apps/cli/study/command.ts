import type { Command } from 'commander';
import { GossipError, inputError, spellError } from '../../../base/errors/index.ts';
import { locateProgramFile } from '../../../base/runtime/index.ts';
import { splitCamelCase } from '../../../base/text/index.ts';
import { isStudyManifest } from '../../../simulator/studies/manifest.ts';
import { addOutputFileOptions, OUTPUT_FILE_FLAGS } from '../compare/output-files.ts';
import { COMPARISON_FORMATS } from '../compare/print.ts';
import { QUESTION_FLAGS, questionOptions } from '../compare/question.ts';
import { createChoiceOption, RESULTS_FLAG, seedFlag } from '../flags/flags.ts';
import { checkKubernetesFlags } from '../flags/on-kubernetes-flags.ts';
import { EXPLAIN_FLAG, preparingOptions } from '../flags/run-flags.ts';
import { terminalStreams } from '../generate/parameters.ts';
import { FORCE_FLAG } from '../output/protection.ts';
import { COMPARISON_FLAGS } from '../program/help/common-flags.ts';
import { DocumentedCommand } from '../program/help/documented-command.ts';
import { TOPICS } from '../program/help/topics.ts';
import { whereOptions } from '../run/command.ts';
import { notice } from '../terminal/print.ts';
import { estimateStudy } from './estimate.ts';
import { initStudy, studyCommandLine } from './init.ts';
import { openStudy } from './open-study.ts';
import { repeatStudy, runStudy, type StudyFlags } from './run-study.ts';
import { spellStudyWith } from './spelling.ts';

interface DryRun {
  readonly dryRun?: boolean;
}

/** Creates `gossip study FILE`, which runs and compares the simulations of a study. */
export function studyCommand(done: (code: number) => void): Command {
  const command = new DocumentedCommand('study')
    .summary('run and compare the simulations of a study file')
    .description(
      'run and compare the simulations of a study file\n\nAn interrupted study continues when you run the same command again.',
    )
    .argument(
      '[file]',
      'study file (YAML); to repeat a study, pass the .study.json file from its results',
    );
  addOutputFileOptions(questionOptions(preparingOptions(command)))
    .optionsGroup(TOPICS.runs)
    .option(
      '--seed <n>',
      'seed of the runs; the entries of "graphs" keep their own seeds (default: the field "seed" of the study, or 1)',
      seedFlag,
    )
    .optionsGroup(TOPICS.output)
    .option(...RESULTS_FLAG)
    .option(...FORCE_FLAG)
    .option('--dry-run', 'estimate runs, time and storage without running anything')
    .addOption(
      createChoiceOption('--format <format>', 'output format', COMPARISON_FORMATS).default('table'),
    )
    .option(...EXPLAIN_FLAG);
  command
    .examples(
      'gossip study init study.yaml',
      'gossip study study.yaml --dry-run',
      'gossip study study.yaml --report report.html',
    )
    .shortHelp({
      flags: {
        ...COMPARISON_FLAGS,
        '--seed': "replaces the file's seed",
        '--dry-run': 'estimate runs, time and storage',
        '--results': 'results folder, or s3://bucket',
        '--on': 'memory, processes or kubernetes',
      },
    });
  command.addCommand(
    new DocumentedCommand('init')
      .description('create a study file, interactively or with default values')
      .argument('[file]', 'file to create', 'study.yaml')
      .option(...FORCE_FLAG)
      .action(async (file: string) => {
        await initStudy(file, terminalStreams());
        notice(
          `created ${file}; run it with ${studyCommandLine(file)}, or add --dry-run to that command to estimate how long it takes`,
        );
        // Plan the study to report invalid answers now, instead of on the first run.
        await openStudy(file, {});
      }),
  );
  return whereOptions(command).action(
    async (file: string | undefined, flags: StudyFlags & DryRun) => {
      if (file === undefined) {
        throw inputError(
          `no study file: pass a file such as ${locateProgramFile('examples/studies/karate.yaml')}`,
        );
      }
      checkKubernetesFlags(flags, (flag) => command.getOptionValueSource(flag) === 'cli');
      if (flags.dryRun) checkDryRunFlags(flags);
      const isRepeated = isStudyManifest(file);
      if (isRepeated) {
        if (flags.dryRun) throw inputError('--dry-run requires the YAML file of a study');
        if (flags.sample !== undefined)
          throw inputError(
            '--sample requires the YAML file of a study: when a study is repeated from its manifest, the recorded sample size is used',
          );
        if (flags.seed !== undefined)
          throw inputError(
            '--seed requires the YAML file of a study: when a study is repeated from its manifest, the recorded seed is used',
          );
        if (flags.on === 'kubernetes')
          throw inputError('--on kubernetes requires the YAML file of a study, not its manifest');
      }
      // A manifest has no question and no output files, so only flags can give them.
      const spell = spellStudyWith(
        isRepeated ? [...QUESTION_FLAGS, ...OUTPUT_FILE_FLAGS] : Object.keys(flags),
      );
      try {
        if (isRepeated) return done(await repeatStudy(file, flags, spell));
        const planned = await openStudy(file, flags);
        done(await (flags.dryRun ? estimateStudy : runStudy)(planned, flags, spell));
      } catch (error) {
        throw error instanceof GossipError ? spellError(error, spell) : error;
      }
    },
  );
}

/** Rejects flags that cannot be used with --dry-run, because they need the results of finished runs. */
function checkDryRunFlags(flags: StudyFlags): void {
  const { format } = flags;
  const written = [...QUESTION_FLAGS, ...OUTPUT_FILE_FLAGS, 'exitCode' as const].find(
    (flag) => flags[flag],
  );
  if (written !== undefined)
    throw inputError(
      `--${splitCamelCase(written, '-')} cannot be combined with --dry-run, which runs nothing`,
    );
  if (!['table', 'json'].includes(format))
    throw inputError(
      `--format ${format} cannot be combined with --dry-run: use --format table or --format json`,
    );
}
