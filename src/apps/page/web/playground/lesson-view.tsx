import { useState } from 'preact/hooks';
import { Figure } from './figure.tsx';
import { LESSONS, type Lesson } from './lessons.tsx';
import { Rounds } from './rounds.tsx';
import { useGame } from './use-game.ts';

/** A lesson: its text and choices, and the figure that they change. */
export function LessonView({ lesson }: { lesson: Lesson }) {
  const [chosen, choose] = useState(0);
  const { game, problem, isPlaying } = useGame(lesson.choices[chosen].wish);
  const number = LESSONS.indexOf(lesson);
  const next = LESSONS[number + 1];
  return (
    <div class="lesson">
      <article>
        <h1>{lesson.title}</h1>
        {lesson.text}
        <fieldset class="choices">
          <legend>{lesson.question}</legend>
          {lesson.choices.map(({ label }, index) => (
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
        <p class="result" role="status" aria-busy={isPlaying}>
          {game === null ? 'Playing…' : lesson.result(game)}
        </p>
        {problem !== '' && <p class="wrong">{problem}</p>}
        {game !== null && <Rounds sides={game.sides} />}
        <p>
          {next === undefined ? (
            <a href="#/play">Now play yourself</a>
          ) : (
            <a href={`#/${next.name}`}>Next: {next.title}</a>
          )}
        </p>
      </article>
      {game !== null && (
        <Figure key={game.key} game={game} communities={lesson.communities ?? false} />
      )}
    </div>
  );
}
