// Database images are shell scripts around the server that's installed on the host.
//
// An image's `scripts` give the host's programs the defaults of the official image. A Pod without
// isolation shares the host's files and network. There, `$POD_FILES` is the container's root
// directory (it's empty otherwise), and the image's `shims` replace scripts of the same name. See
// `wrapper-scripts.ts` for what they can use.
import { mysqlImage } from './databases/mysql.ts';
import { postgresImage } from './databases/postgres.ts';
import { redisImages } from './databases/redis.ts';
import type { Image } from './image.ts';

/** Database images that tutorials use. Each one runs the server that's installed on the host. */
export const databases: readonly Image[] = [...redisImages, postgresImage, mysqlImage];
