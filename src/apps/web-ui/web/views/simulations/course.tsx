import { Headline } from '../../answer/answer.tsx';
import { useCall } from '../../calls/use-request.ts';
import { ReportFigures } from '../compare/report.tsx';
import { parseRequest } from '../compare/request.ts';

/** The headline and the curves that the comparison view has for one selection. */
export default function Course({ selection }: { selection: string }) {
  const request = parseRequest(new URLSearchParams({ with: selection }));
  const { value, error } = useCall('getAnswer', { ...request, withoutFigures: true });
  if (error !== undefined) return <p class="wrong">{error}</p>;
  if (value === undefined) return null;
  return (
    <section class="course" aria-label="Answer">
      <Headline answer={JSON.parse(value.answers[0])} />
      <ReportFigures request={request} response={value} isInitiallyOpen />
    </section>
  );
}
