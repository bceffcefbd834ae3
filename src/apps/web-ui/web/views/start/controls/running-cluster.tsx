import { Radios } from '../field.tsx';

const RUNNING = { title: 'Running cluster', schedule: '' };
const COLD = { title: 'Cold start', schedule: 'ascending' };

export function RunningClusterChoice({
  isRunning,
  onChange,
}: {
  isRunning: boolean;
  onChange: (fields: { runningFor: string; schedule: string }) => void;
}) {
  return (
    <fieldset class="pills">
      <legend>
        <b>State of the cluster</b>
      </legend>
      <Radios
        options={[RUNNING, COLD]}
        chosen={isRunning ? RUNNING : COLD}
        onChange={({ schedule }) => onChange({ runningFor: '', schedule })}
      />
    </fieldset>
  );
}
