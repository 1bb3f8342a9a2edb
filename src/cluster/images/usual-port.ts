// The port on which a well-known server listens.

const PORTS: Readonly<Record<string, number>> = {
  mysql: 3306,
  mariadb: 3306,
  postgres: 5432,
  redis: 6379,
  mongo: 27017,
  memcached: 11211,
  rabbitmq: 5672,
}

/** @param image an image, or the name that `kubectl create` gives its container. Unknown servers are web servers: 80. */
export const usualPort = (image: string): number =>
  PORTS[image.replace(/^.*\//, '').replace(/[:@].*$/, '')] ?? 80
