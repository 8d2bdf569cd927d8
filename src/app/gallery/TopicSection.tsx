import { CircleHelp, Play } from 'lucide-react';
import { type ReactNode, useId } from 'react';
import type { Item, TopicMatch } from '../../content/gallery/contents.ts';
import { topics } from '../../content/gallery/topics.ts';
import { ItemLinks } from './ItemLinks.tsx';
import { Thumbnail } from './Thumbnail.tsx';

/** These are in view when the page opens. A lazy image would be requested only after the layout. */
const eagerExamples = new Set(topics.slice(0, 2).flatMap(({ examples }) => examples.map(([id]) => id)));

function ExampleCard({ example, isCurrent }: { example: Item; isCurrent: boolean }): ReactNode {
  const summaryId = useId();
  return (
    <li className="gallery-card">
      <Thumbnail example={example.id} isEager={eagerExamples.has(example.id)} />
      <div>
        <a href={`#${example.hash}`} aria-describedby={summaryId} aria-current={isCurrent || undefined}>
          {example.title}
        </a>
        <p id={summaryId} className="muted">
          {example.summary}
        </p>
      </div>
    </li>
  );
}

export interface TopicSectionProps extends TopicMatch {
  /** The id of the example to mark as open. */
  current?: string;
  showsFinding: boolean;
  /** The reader's guess and saved work for a question. */
  renderProgress(question: Item): ReactNode;
}

/** A topic's finding, followed by its examples, questions and lessons. */
export function TopicSection(props: TopicSectionProps): ReactNode {
  const { topic, contents, current, showsFinding, renderProgress } = props;
  return (
    <section aria-label={topic.title}>
      <div className="gallery-topic">
        <h2 tabIndex={-1}>{topic.title}</h2>
        {showsFinding && <p>{topic.finding}</p>}
      </div>
      {contents.example.length > 0 && (
        <div>
          <h3>
            <Play /> <b>Watch</b> an example
          </h3>
          <ul className="gallery-cards" aria-label="Examples">
            {contents.example.map((example) => (
              <ExampleCard key={example.id} example={example} isCurrent={example.id === current} />
            ))}
          </ul>
        </div>
      )}
      {contents.question.length > 0 && (
        <div>
          <h3>
            <CircleHelp /> <b>Predict</b> the answer to a question
          </h3>
          <ul className="gallery-questions" aria-label="Questions">
            {contents.question.map((question) => (
              <li key={question.id}>
                <a href={`#${question.hash}`}>{question.title}</a>
                <p className="muted">{question.summary}</p>
                {renderProgress(question)}
              </li>
            ))}
          </ul>
        </div>
      )}
      {contents.lesson.length > 0 && <ItemLinks contents={contents} kinds={['lesson']} />}
    </section>
  );
}
