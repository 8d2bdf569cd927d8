import { addressIn } from '../store/files.ts';
import { useControls } from './context.ts';

/** The way back to a world that was too long for a link. */
export function OpenFile() {
  const { open } = useControls();
  return (
    <label className="link">
      a file
      <input
        type="file"
        accept=".json"
        className="unseen"
        onChange={({ target }) => target.files?.[0] && open(addressIn(target.files[0]))}
      />
    </label>
  );
}
