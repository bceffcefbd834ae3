import { memo } from 'preact/compat';
import { useClient } from '../../calls/client.ts';
import { CsvButton } from '../../charts/download-button.tsx';
import { runsCsv } from '../simulations/runs-csv.ts';
import type { Shown } from './contestant.ts';
import { ContestantsTable } from './contestants-table.tsx';
import { Report } from './report.tsx';

export interface AllRunsProps {
  readonly all: readonly Shown[];
  /** The index in `all` that the others are compared with. */
  readonly baseline: number;
  /** Sentences that explain the numbers. */
  readonly caption: readonly string[];
  /** Whether the aggregate is `mean`: nodes then approach the final value instead of reaching it. */
  readonly isMean: boolean;
  readonly params: URLSearchParams;
  /** The common beginning of the names of downloaded files. */
  readonly title: string;
}

/** The table of all runs. Memoized, since playback renders the view at each round. */
export const AllRuns = memo((props: AllRunsProps) => {
  const { all, baseline, caption, isMean, params, title } = props;
  return (
    <>
      <h2>All numbers</h2>
      <ContestantsTable {...{ all, baseline, caption, isMean, params }} />
      <Downloads {...{ all, baseline, title }} />
    </>
  );
});

function Downloads({ all, baseline, title }: Pick<AllRunsProps, 'all' | 'baseline' | 'title'>) {
  const client = useClient();
  return (
    <p class="row">
      <CsvButton
        label="Download all runs as CSV"
        title={`${title}-runs`}
        fetchText={() =>
          runsCsv(
            client,
            all.map(({ place }) => place),
          )
        }
      />
      <Report contestants={all.map(({ compared }) => compared)} baseline={baseline + 1} />
    </p>
  );
}
