import { useStore } from 'zustand';
import { first } from '../store/notices.ts';
import { useControls } from './context.ts';
import './quiet.css';

/** The one line at the foot that tells of something without asking for anything. */
export function Quiet({ isUrgentOnly }: { isUrgentOnly: boolean }) {
  const notice = useStore(useControls().notices, (all) =>
    isUrgentOnly ? (all.busy ?? all.long) : first(all),
  );
  return (
    <p className="quiet" role="status">
      {notice && (
        <>
          {notice.text}{' '}
          <button type="button" className="link" onClick={notice.act}>
            {notice.deed}
          </button>
        </>
      )}
    </p>
  );
}
