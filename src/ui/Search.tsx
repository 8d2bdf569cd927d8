import './search.css';

/** A field to find something by what is typed. */
export function Search({
  what,
  value,
  onSeek,
}: {
  what: string;
  value: string;
  onSeek: (sought: string) => void;
}) {
  return (
    <input
      type="search"
      maxLength={100}
      placeholder={what}
      aria-label={what}
      value={value}
      onChange={({ target }) => onSeek(target.value)}
    />
  );
}
