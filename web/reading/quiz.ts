/// <reference lib="dom" />
import {
  type AnswerKey,
  countCorrectAnswers,
  isAnsweredCorrectly,
  isExplained,
  type QuizState,
  wasTried,
} from '../../bin/index.ts';
import { say } from '../frame/say.ts';

interface ShownQuestion extends AnswerKey {
  readonly box: HTMLElement;
  readonly choices: readonly { readonly correct: boolean; readonly box: HTMLDetailsElement }[];
}

/** The questions of the page. Only a click or a key answers, because the browser's search opens a choice, too. */
export class Quiz {
  private readonly questions = [...document.querySelectorAll<HTMLElement>('.question')].map(
    readQuestion,
  );
  private state: QuizState | undefined;

  constructor(private readonly answer: (question: string, choice: number) => void) {
    for (const question of this.questions)
      question.choices.forEach(({ box }, choice) => {
        box.firstElementChild!.addEventListener('click', (event) => {
          event.preventDefault();
          this.choose(question, choice);
        });
      });
  }

  show(state: QuizState): void {
    this.state = state;
    for (const question of this.questions)
      question.choices.forEach(({ box }, choice) => {
        box.open = isExplained(question, choice, state);
        box.dataset.taken = String(wasTried(question, choice, state));
      });
    const score = document.querySelector<HTMLElement>('.score');
    if (!score) return;
    score.hidden = false;
    const right = countCorrectAnswers(this.questions, state);
    score.textContent = say('progress.score', { right, total: this.questions.length });
  }

  private choose(question: ShownQuestion, choice: number): void {
    if (this.state && isAnsweredCorrectly(question, this.state)) return;
    this.answer(question.id, choice);
    const why = question.choices[choice]!.box.lastElementChild!.textContent;
    question.box.querySelector('[role=status]')!.textContent = why;
  }
}

function readQuestion(box: HTMLElement): ShownQuestion {
  const choices = [...box.querySelectorAll('details')].map((box) => ({
    box,
    correct: box.matches('.right'),
  }));
  return { id: box.dataset.question!, box, choices };
}
