import { capitalized } from '../../../../../analysis/answer/format.ts';
import { CopyButton } from '../../copy.tsx';
import { goTo, linkWith, type PageView, placeLink, useInUrl } from '../../place.ts';
import { Select } from '../../select.tsx';
import { useTitle } from '../../title.ts';
import { formatLineupCommands, listFormLinks } from './command-lines.ts';
import { Commands } from './commands.tsx';
import { Controls } from './controls.tsx';
import { FirstRun } from './first-run.tsx';
import { LineupCharts } from './lineup-charts.tsx';
import { listInvalid, parseQuestionInput, toUrlParams } from './question-input.ts';
import { createLineup, type Lineup, QUESTIONS } from './questions.ts';
import { TITLES } from './titles.ts';
import { type AnswerSoFar, type SideResults, useAnswer } from './use-answer.ts';
import './ask.css';

type Name = keyof typeof QUESTIONS;

/** An answer with more characters than this is set in a smaller font. */
const LONG_ANSWER_LENGTH = 80;

/** The URL parameters that select the protocols of the two animations. */
const PROTOCOL_PARAMS = ['first', 'second'];

/** What runs while a setting is invalid. */
const NOTHING: Lineup = { sides: [], charts: [] };

const startWorker = () =>
  new Worker(new URL('./ask.worker.ts', import.meta.url), { type: 'module' });

/** The Questions view: predefined questions with adjustable settings, answered by simulations in the browser. */
const Ask: PageView = ({ params }) => {
  const names = Object.keys(QUESTIONS) as Name[];
  const name = names.find((candidate) => candidate === params.get('question')) ?? names[0];
  useTitle(TITLES[name]);
  return (
    <div class="ask">
      <h1 class="unseen">{TITLES[name]}</h1>
      <nav aria-label="Questions">
        {names.map((question) => (
          <a
            key={question}
            href={placeLink('ask', { question })}
            aria-current={question === name ? 'page' : undefined}
          >
            {TITLES[question]}
          </a>
        ))}
      </nav>
      <QuestionView key={name} name={name} params={params} />
    </div>
  );
};

export default Ask;

function QuestionView({ name, params }: { name: Name; params: URLSearchParams }) {
  const question = QUESTIONS[name];
  const { settings } = question;
  const [input, setInput] = useInUrl('ask', parseQuestionInput(settings, params), (nextInput) => ({
    question: name,
    ...toUrlParams(settings, nextInput),
  }));
  const invalid = listInvalid(settings, input);
  const isValid = invalid.length === 0;
  const lineup = isValid ? createLineup(question, input) : NOTHING;
  const answer = useAnswer(startWorker, lineup);
  const { results, effect, details, warnings, cells, isOver } = answer;
  const commands = isValid ? formatLineupCommands(lineup).join('\n') : '';
  return (
    <>
      <div class="headline" role="status" aria-busy={isValid && !isOver}>
        {isValid ? (
          <Headline answer={answer} />
        ) : (
          <p class="answer-text">
            To get an answer, correct {invalid.map((label) => `"${label}"`).join(' and ')}.
          </p>
        )}
      </div>
      <div class="side">
        <Controls settings={settings} asked={input} onChange={setInput} />
        <h2>Try</h2>
        <ul>
          {Object.entries(question.examples).map(([title, query]) => (
            <li key={title}>
              <a href={`${placeLink('ask', { question: name })}&${query}`}>{title}</a>
            </li>
          ))}
        </ul>
      </div>
      {isValid && (
        <section class="findings" aria-label="Runs">
          <p class="details">
            {effect} {details?.join(' ')} <span class="quiet">{warnings?.join(' ')}</span>
          </p>
          <div class="charts">
            <LineupCharts lineup={lineup} cells={cells} />
          </div>
          <p class="quiet">
            Dots show means over the runs, unless they cover all deliveries. If there are enough
            runs, lines show 95 % confidence intervals. {question.notes(lineup.sides).join(' ')}
          </p>
          <p class="row">
            {listFormLinks(lineup).map((link, at, { length }) => (
              <a key={link} class="button" href={link}>
                Refine and store{length > 1 && `: ${lineup.sides[at].label}`}
              </a>
            ))}
          </p>
          <div class="row">
            <h2>The same numbers in a terminal</h2>
            <CopyButton key={commands} text={commands} />
          </div>
          <Commands lineup={lineup} />
        </section>
      )}
      {isValid && <Watch results={results} params={params} />}
    </>
  );
}

function Headline({ answer: { headline, basis, problem } }: { answer: AnswerSoFar }) {
  return (
    <>
      {problem !== undefined && <p class="wrong">{problem}</p>}
      {headline !== undefined && (
        <p class={headline.length > LONG_ANSWER_LENGTH ? 'answer-text long' : 'answer-text'}>
          {headline}
        </p>
      )}
      {problem === undefined && <p class="basis quiet">{basis}</p>}
    </>
  );
}

/**
 * Animates the first run of each compared simulation (side). If there are more than two sides, the user selects which
 * two are shown.
 */
function Watch({ results, params }: { results: readonly SideResults[]; params: URLSearchParams }) {
  const hasChoice = results.length > 2;
  const shown = results.slice(0, 2).map((defaultSide, at) => {
    const named = results.find(
      ({ options }) => options.protocol === params.get(PROTOCOL_PARAMS[at]),
    );
    return (hasChoice && named) || defaultSide;
  });
  const select = (place: string, protocol: string) =>
    goTo(linkWith('ask', params, { [place]: protocol }), { replace: true });
  return (
    <section class="watch" aria-labelledby="watch">
      <div class="row">
        <h2 id="watch">Watch the first run</h2>
        {hasChoice &&
          PROTOCOL_PARAMS.map((place, at) => (
            <Select
              key={place}
              label={`Protocol of the ${place} picture`}
              isLabelHidden
              value={shown[at].options.protocol!}
              options={results.map(({ label, options }) => [options.protocol!, capitalized(label)])}
              onChange={(protocol) => select(place, protocol)}
            />
          ))}
      </div>
      <FirstRun start={startWorker} results={shown} />
    </section>
  );
}
