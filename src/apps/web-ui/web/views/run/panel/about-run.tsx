import type { GetSimulationResponse } from '../../../../../../base/gen/gossip/v1/simulation_pb.ts';
import { formatCount } from '../../../../../../base/text/index.ts';
import {
  AGGREGATE_CODES,
  findEnumName,
  SCHEDULE_CODES,
} from '../../../../../../hosts/converters/enums.ts';
import { KEPT_ORDER } from '../../../../../../simulator/model/setting-texts.ts';
import { useServer } from '../../../calls/server.ts';
import { timestampText } from '../../../format.ts';
import { goTo, linkWith, placeLink } from '../../../place.ts';
import { Select } from '../../../select.tsx';
import { epidemicOf, isRunningCluster } from '../../../simulation-titles.ts';
import type { RunParams } from '../run-params.ts';
import { formatRerunCommand } from '../words.ts';
import { RunNumber } from './run-number.tsx';

export interface AboutRunProps {
  readonly about: GetSimulationResponse;
  readonly run: RunParams;
  readonly params: URLSearchParams;
}

/** Shows the properties of a run's simulation, and controls for selecting another run. */
export function AboutRun({ about, run, params }: AboutRunProps) {
  const { simulation, graphs, executions, summaries } = about;
  const parameters = executions.find(({ execution }) => execution === run.execution)?.parameters;
  const runs = summaries.find(
    (summary) => summary.graph === run.graph && summary.execution === run.execution,
  )?.runs;
  const choose = (changes: Record<string, string>) => {
    goTo(linkWith('run', params, { run: '1', ...changes, round: null, exchange: null }));
  };
  const { storage } = useServer().value ?? { storage: '' };
  const schedule = findEnumName(SCHEDULE_CODES, simulation?.schedule ?? 0) ?? '';
  const isRunning = simulation !== undefined && isRunningCluster(simulation);
  return (
    <section aria-label="Run">
      <h2>Run</h2>
      <dl class="facts">
        <Fact term="name" text={simulation?.name ?? ''} />
        <Fact term="algorithm" text={simulation?.algorithm ?? ''} />
        {parameters && <Fact term="parameters" text={parameters} />}
        <Fact term="protocol" text={simulation?.fields.protocol ?? ''} />
        {simulation &&
          epidemicOf(simulation) !== '' &&
          ['beta', 'gamma'].map((name) => (
            <Fact key={name} term={name} text={simulation.fields[name]} />
          ))}
        <Fact term="faults" text={simulation?.faults.join('; ') ?? ''} />
        <Fact
          term="aggregate"
          text={findEnumName(AGGREGATE_CODES, simulation?.aggregate ?? 0) ?? ''}
        />
        <Fact term="schedule" text={isRunning ? KEPT_ORDER : schedule} />
        {isRunning && (
          <Fact
            term="running for"
            text={formatCount(Number(simulation.fields.running_for), 'round')}
          />
        )}
        <Fact
          term="seed"
          text={simulation?.seed === undefined ? 'unknown' : `${simulation.seed}`}
        />
        <Fact term="started" text={timestampText(simulation?.timestamp ?? '')} />
      </dl>
      <div class="row">
        {graphs.length > 1 && (
          <Select
            label="Graph"
            value={run.graph}
            options={graphs.map(({ name }) => [name, name])}
            onChange={(graph) => choose({ graph, node: '' })}
          />
        )}
        {executions.length > 1 && (
          <Select
            label="Execution"
            value={`${run.execution}`}
            options={executions.map(({ execution, parameters }) => [
              `${execution}`,
              `${execution}${parameters && `: ${parameters}`}`,
            ])}
            onChange={(execution) => choose({ execution })}
          />
        )}
        <span class="row tight">
          <button
            type="button"
            aria-label="Previous run"
            disabled={run.run <= 1}
            onClick={() => choose({ run: `${run.run - 1}` })}
          >
            ◀
          </button>
          <RunNumber run={run.run} last={runs} onChoose={(next) => choose({ run: `${next}` })} />
          <button
            type="button"
            aria-label="Next run"
            disabled={runs !== undefined && run.run >= runs}
            onClick={() => choose({ run: `${run.run + 1}` })}
          >
            ▶
          </button>
        </span>
        <a href={placeLink('compare', { with: `${run.folder}/${run.graph}/${run.execution}` })}>
          Compare
        </a>
        {simulation?.hasManifest && storage !== '' && (
          <details class="command">
            <summary>Command</summary>
            <code>{formatRerunCommand(storage, run.folder)}</code>
          </details>
        )}
      </div>
    </section>
  );
}

function Fact({ term, text }: { term: string; text: string }) {
  if (text === '') return null;
  return (
    <div>
      <dt>{term}</dt>
      <dd>
        <bdi>{text}</bdi>
      </dd>
    </div>
  );
}
