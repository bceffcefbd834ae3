import type { ComponentChildren } from 'preact';
import { useState } from 'preact/hooks';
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
export function LessonView({ lesson }: { lesson: Lesson | TimedLesson }) {
  return 'paragraphs' in lesson ? (
    <TimedLessonView lesson={lesson} />
  ) : (
    <RoundLessonView lesson={lesson} />
  );
}

function RoundLessonView({ lesson }: { lesson: Lesson }) {
  const [chosen, choose] = useState(0);
  const { game, problem, isRunning } = useExperiment(lesson.variants[chosen].choices);
  return (
    <div class="lesson">
      <Article lesson={lesson} chosen={chosen} choose={choose} text={lesson.text}>
        <p class="result" role="status" aria-busy={isRunning}>
          {game === null ? 'Simulating…' : lesson.result(game)}
        </p>
        {problem !== '' && <p class="wrong">{problem}</p>}
        {game !== null && <Rounds sides={game.sides} />}
      </Article>
      {game !== null && (
        <Figure key={game.key} game={game} communities={lesson.communities ?? false} />
      )}
    </div>
  );
}

function TimedLessonView({ lesson }: { lesson: TimedLesson }) {
  const [chosen, choose] = useState(0);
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
      <Article lesson={lesson} chosen={chosen} choose={choose} text={text}>
        <p class="result" role="status" aria-busy={!isOver}>
          {effect ?? headline ?? 'Simulating…'}
        </p>
        {problem !== undefined && <p class="wrong">{problem}</p>}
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
  readonly choose: (index: number) => void;
  /** The results of the runs. */
  readonly children: ComponentChildren;
}

function Article({ lesson, text, chosen, choose, children }: ArticleProps) {
  const next = LESSONS[LESSONS.indexOf(lesson) + 1];
  return (
    <article>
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
              onChange={() => choose(index)}
            />
            {label}
          </label>
        ))}
      </fieldset>
      {children}
      <p>
        {next === undefined ? (
          <a href="#/play">Now try it yourself</a>
        ) : (
          <a href={`#/${next.name}`}>Next: {next.title}</a>
        )}
      </p>
    </article>
  );
}
