/** A picture's proportions, by which compared pictures are arranged. */
export interface PictureShape {
  /** Width over height. */
  aspect: number;
  minHeight: number;
  /** It fills any width with words and marks of a fixed size, and so cannot shrink as a map or a ring does. */
  isElastic?: boolean;
}
