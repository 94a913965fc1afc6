// Serves a kfake cluster on free loopback ports until standard input is closed.
package main

import (
	"flag"
	"fmt"
	"io"
	"os"
	"strings"

	"github.com/twmb/franz-go/pkg/kfake"
)

func main() {
	brokers := flag.Int("brokers", 1, "number of brokers")
	flag.Parse()
	cluster := kfake.MustCluster(kfake.NumBrokers(*brokers))
	fmt.Println(strings.Join(cluster.ListenAddrs(), ","))
	io.Copy(io.Discard, os.Stdin)
}
