// The pages of the course.
import { readFileSync } from "node:fs";

const OUTLINE = readFileSync(new URL("../../lessons/path.toml", import.meta.url), "utf8");

/** The slug of every lesson and challenge. */
export const SLUGS = [...OUTLINE.matchAll(/^slug = "(.+)"/gm)].map(([, slug]) => slug);
