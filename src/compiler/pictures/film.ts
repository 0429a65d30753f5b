/** Whether a file's name or address is that of a film that browsers play. */
export const isFilm = (name: string): boolean => /\.(?:mp4|m4v|webm|ogv)$/i.test(name)
