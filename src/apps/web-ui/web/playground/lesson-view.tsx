import type { ComponentChildren } from 'preact';
import { goTo } from '../place.ts';
import { Commands } from '../views/ask/commands.tsx';
import { FirstRun } from '../views/ask/first-run.tsx';
import { LineupCharts } from '../views/ask/lineup-charts.tsx';
import { useAnswer } from '../views/ask/use-answer.ts';
import { Figure } from './figure.tsx';
import { type Lesson, ROUND_LESSONS } from './lessons.tsx';
import { Rounds } from './rounds.tsx';
import { TIMED_LESSONS, type TimedLesson } from './timed-lessons.ts';
import { startWorker, useExperiment } from './use-experiment.ts';

/** All lessons, in the order in which they are presented. */
export const LESSONS: readonly (Lesson | TimedLesson)[] = [...ROUND_LESSONS, ...TIMED_LESSONS];

/** Shows a lesson: its text, the choices that the reader can make, and a figure of the selected choice. */
export function LessonView({
  lesson,
  params,
}: {
  lesson: Lesson | TimedLesson;
  params: URLSearchParams;
}) {
  const named = lesson.variants.findIndex((_, index) => `${index + 1}` === params.get('choice'));
  const chosen = Math.max(named, 0);
  return 'paragraphs' in lesson ? (
    <TimedLessonView lesson={lesson} chosen={chosen} />
  ) : (
    <RoundLessonView lesson={lesson} chosen={chosen} />
  );
}

function RoundLessonView({ lesson, chosen }: { lesson: Lesson; chosen: number }) {
  const { game, problem, isRunning } = useExperiment(lesson.variants[chosen].choices);
  return (
    <div class="lesson">
      <Article
        lesson={lesson}
        chosen={chosen}
        text={lesson.text}
        result={game === null ? 'Simulating…' : lesson.result(game)}
        isBusy={isRunning}
        problem={problem}
      >
        {game !== null && <Rounds sides={game.sides} />}
      </Article>
      {game !== null && (
        <Figure key={game.key} game={game} communities={lesson.communities ?? false} />
      )}
    </div>
  );
}

function TimedLessonView({ lesson, chosen }: { lesson: TimedLesson; chosen: number }) {
  const { lineup } = lesson.variants[chosen];
  const {
    results,
    headline,
    effect,
    warnings = [],
    cells,
    basis,
    isOver,
    problem,
  } = useAnswer(startWorker, lineup);
  const text = lesson.paragraphs.map((paragraph) => <p key={paragraph}>{paragraph}</p>);
  return (
    <div class="lesson">
      <Article
        lesson={lesson}
        chosen={chosen}
        text={text}
        result={effect ?? headline ?? 'Simulating…'}
        isBusy={!isOver}
        problem={problem}
      >
        <LineupCharts lineup={lineup} cells={cells} />
        <p class="quiet">
          {headline && [basis, 'Means with 95 % intervals.', ...warnings].join(' ')}
        </p>
        <details>
          <summary>The same numbers in a terminal</summary>
          <Commands lineup={lineup} />
        </details>
      </Article>
      <FirstRun start={startWorker} results={results} />
    </div>
  );
}

interface ArticleProps {
  readonly lesson: Lesson | TimedLesson;
  readonly text: ComponentChildren;
  /** The index of the selected variant. */
  readonly chosen: number;
  /** The result in a sentence. */
  readonly result: ComponentChildren;
  readonly isBusy: boolean;
  readonly problem: string | undefined;
  /** The charts of the runs. */
  readonly children: ComponentChildren;
}

function Article({ lesson, text, chosen, result, isBusy, problem, children }: ArticleProps) {
  const next = LESSONS[LESSONS.indexOf(lesson) + 1];
  return (
    <article>
      <div>
        <h1>{lesson.title}</h1>
        {text}
        <fieldset class="variants">
          <legend>{lesson.question}</legend>
          {lesson.variants.map(({ label }, index) => (
            <label key={label}>
              <input
                type="radio"
                name="choice"
                checked={index === chosen}
                onChange={() => goTo(`#/${lesson.name}?choice=${index + 1}`, { replace: true })}
              />
              {label}
            </label>
          ))}
        </fieldset>
        <p class="result" role="status" aria-busy={isBusy}>
          {result}
        </p>
        {problem && <p class="wrong">{problem}</p>}
      </div>
      <div class="after-figure">
        {children}
        <p>
          {next === undefined ? (
            <a href="#/play">Now try it yourself</a>
          ) : (
            <a href={`#/${next.name}`}>Next: {next.title}</a>
          )}
        </p>
      </div>
    </article>
  );
}
