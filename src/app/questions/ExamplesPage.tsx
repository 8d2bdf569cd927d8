import type { ReactNode } from 'react';
import type { Item } from '../../content/gallery/contents.ts';
import { questions } from '../../content/questions/index.ts';
import { useAsync } from '../common/useAsync.ts';
import { Gallery, type GalleryView } from '../gallery/Gallery.tsx';
import { describeGuess, storedGuess } from './store/guesses.ts';
import { loadPlaces, questionOfPlace, type SavedPlace } from './store/savedWork.ts';

function Progress({ entry, places }: { entry: Item; places: readonly SavedPlace[] }): ReactNode {
  const question = questions.find(({ id }) => id === entry.id);
  const guess = question && storedGuess(question);
  const place = places.find((candidate) => questionOfPlace(candidate) === entry.id);
  if (!guess && !place) return null;
  return (
    <p>
      {guess && `You guessed ${describeGuess(question, guess)}. `}
      {place && (
        <a href={`#${place.address}`} aria-label={`Resume: ${entry.title}`}>
          Resume
        </a>
      )}
    </p>
  );
}

interface ExamplesPageProps {
  view: GalleryView;
  /** The example that is open in the Playground. */
  current?: string;
  /** A question id from the URL that does not exist. The page reports it above the list. */
  unknownId?: string;
}

/** The gallery with the reader's guesses and saved work. */
export function ExamplesPage({ view, current, unknownId }: ExamplesPageProps): ReactNode {
  const { value: places = [] } = useAsync('places', loadPlaces);
  return (
    <Gallery
      view={view}
      current={current}
      renderProgress={(entry) => <Progress entry={entry} places={places} />}
    >
      {unknownId !== undefined && (
        <p role="alert">There is no question “{unknownId.slice(0, 40)}”. Choose one below.</p>
      )}
    </Gallery>
  );
}
