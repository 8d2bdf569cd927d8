import { ChevronDown } from 'lucide-react';
import type { ReactNode } from 'react';
import type { ItemKind } from '../../content/gallery/contents.ts';
import { Lazy } from '../common/Lazy.tsx';
import { Menu } from '../common/Menu.tsx';
import type { RelatedProps } from './RelatedLinks.tsx';
import './relatedMenu.css';

const loadLinks = async () => (await import('./RelatedLinks.tsx')).RelatedLinks;

/** An example lists its counterparts on the Examples page. */
type PageKind = Exclude<ItemKind, 'example'>;

const labels: Record<PageKind, string> = {
  question: 'Examples and lesson',
  lesson: 'Examples and questions',
};

/** `RelatedLinks` behind a button, loaded when it is opened. */
export function RelatedMenu(props: RelatedProps & { kind: PageKind }): ReactNode {
  const label = (
    <>
      {labels[props.kind]} <ChevronDown />
    </>
  );
  return (
    <Menu className="related-menu" label={label}>
      <Lazy load={loadLinks} props={props} />
    </Menu>
  );
}
