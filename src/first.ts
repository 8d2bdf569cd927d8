import { howMany } from './questions/howMany.ts';
import { withReady } from './store/answers.ts';
import { firstPage } from './store/firstRun.ts';
import { openPage } from './store/page.ts';
import { Playhead } from './store/playhead.ts';
import { readReady } from './store/ready.ts';
import { afterFirstPicture } from './ui/firstPicture.ts';
import { planIn, spaceUnder } from './ui/space.ts';
import { Stage } from './ui/stage.ts';
import './ui/theme.css';
import './ui/page.css';
import './ui/wall.css';

/*
 * What the page begins with. The build has written the words of the first question into its file; here its run begins to move above them. All
 * else, React too, comes after that, and takes the place of the words without a change.
 */
const store = openPage(firstPage());
const playhead = new Playhead(matchMedia('(prefers-reduced-motion: reduce)'));
const isWall = new URLSearchParams(location.search).has('wall');
const { classList } = document.documentElement;
classList.toggle('wall', isWall);
const root = document.querySelector<HTMLElement>('#root');
const canvas = document.querySelector('canvas');

/** Everything else. `isAsked`: the first question stands there already. */
async function begin(root: HTMLElement, stage: Stage, isAsked: boolean): Promise<void> {
  const buttons = (): HTMLElement[] => [...root.querySelectorAll('button')];
  let pressed = -1;
  const press = ({ target }: Event): void => {
    pressed = buttons().findIndex((button) => button === target);
  };
  root.addEventListener('click', press);
  const [page, ready] = await Promise.all([
    import('./main.tsx'),
    isAsked ? readReady(howMany).catch(() => null) : null,
  ]);
  if (ready) store.setState(withReady(store.getState(), ready));
  page.begin({ store, playhead, stage, isWall }, root, isAsked);
  root.removeEventListener('click', press);
  // What was pressed before anyone could hear it is pressed now.
  buttons()[pressed]?.click();
}

/** Without a network, or after a release, all else may be gone: then that is said, with the way on. */
function tellItIsMissing(): void {
  const again = Object.assign(document.createElement('button'), { type: 'button', className: 'link' });
  again.append('Reload');
  again.addEventListener('click', () => location.reload());
  const fault = Object.assign(document.createElement('p'), { className: 'fault', role: 'alert' });
  fault.append('The page has come only in part. ', again);
  document.body.prepend(fault);
}

if (root && canvas) {
  const stage = new Stage(canvas, store, playhead);
  const page = root.querySelector<HTMLElement>('.page');
  // The dev server writes no words.
  if (page && !classList.contains('elsewhere')) {
    const place = (): void => {
      const space = spaceUnder(root.querySelector('.words'), isWall);
      const plan = planIn(space, store.getState());
      page.style.height = `${plan.foot}px`;
      stage.turnTo(plan, space.u);
    };
    place();
    // In their own type the words may take fewer lines.
    void document.fonts.ready.then(place);
    afterFirstPicture(() => void begin(root, stage, true).catch(tellItIsMissing));
  } else void begin(root, stage, false).catch(tellItIsMissing);
}
